#!/bin/sh
# Writes a base image as a tar archive to stdout, from the programs of this machine and the libraries that they load:
#
#   deploy/image/make-base.sh NODE | docker import - moldau-base
#
# NODE is the path of a Node binary. tini-static must be on PATH; Debian and Ubuntu have it in the package tini.
set -eu
node=${1:?usage: make-base.sh NODE}
root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
chmod 755 "$root"
umask 022
mkdir -p "$root/etc"
mkdir -m 1777 "$root/tmp"
echo 'root:x:0:0::/:/bin/sh' >"$root/etc/passwd"
echo 'root:x:0:' >"$root/etc/group"

# The base has no cache for the loader, which then searches only its own folders. So all libraries go beside libc.
libraries=$(dirname "$(ldd "$node" | grep -o '/[^ ]*/libc\.so\.6')")

copy() {
  mkdir -p "$root$(dirname "$2")"
  cp -L "$1" "$root$2"
}

add() {
  copy "$1" "$2"
  # ldd fails for a static program, which needs nothing.
  for library in $(ldd "$1" 2>/dev/null | grep -o '/[^ ]*'); do
    case $library in
      */ld-*) copy "$library" "$library" ;;
      *) copy "$library" "$libraries/$(basename "$library")" ;;
    esac
  done
}

add "$node" /usr/local/bin/node
# Node does not load this library, but the native part of @node-rs/crc32 does.
add "$libraries/librt.so.1" "$libraries/librt.so.1"
# What the build and the scripts of the image call, and enough to look around. `kubectl cp` needs tar.
for name in sh tini-static cat chmod chown cmp cp dirname env find ls mkdir nproc rm sleep tar; do
  program=$(command -v "$name") || { echo "make-base.sh: $name is not on PATH" >&2; exit 1; }
  add "$program" "/bin/$name"
done
tar -C "$root" --owner=0 --group=0 -c .
