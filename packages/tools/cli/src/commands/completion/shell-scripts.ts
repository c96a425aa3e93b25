/**
 * Each script has a function that looks a place up, and fails for an unknown one. Another walks the words before the
 * cursor: it descends at a verb, and skips the value of an option.
 */
import type { Place } from './completion-table.ts';

export const SCRIPTS: Readonly<Record<'bash' | 'zsh' | 'fish', (table: readonly Place[]) => string>> = {
  bash: bashScript,
  zsh: zshScript,
  fish: fishScript,
};

/** It has no associative arrays and does not depend on compopt, because macOS has bash 3.2. */
function bashScript(table: readonly Place[]): string {
  return `${sharedFunctions(table, ({ word }) => word)}
_moldau() {
  local offers files typed current=$2 line=\${COMP_LINE:0:COMP_POINT} word
  # COMP_WORDS is also split at = and at the colon of an address.
  read -a typed <<< "\${line%"$current"}"
  _moldau_find "$current" "\${typed[@]:1}"
  COMPREPLY=()
  for word in "\${offers[@]}"; do [[ $word == "$current"* ]] && COMPREPLY+=("$word"); done
  [[ -n $files ]] || compopt +o default 2>/dev/null
  return 0
}
complete -o default -F _moldau moldau
`;
}

function zshScript(table: readonly Place[]): string {
  return `${sharedFunctions(table, ({ word, description }) => (description === '' ? word : `${word}:${description}`))}
_moldau() {
  local files offers
  compset -P 1 '--*='
  _moldau_find "$PREFIX" "\${(@)words[2,CURRENT-1]}" $IPREFIX
  if [[ -n $files ]]; then _files; else _describe moldau offers; fi
}
(( $+functions[compdef] )) || { autoload -Uz compinit && compinit; }
compdef _moldau moldau
`;
}

/** For bash and zsh. `_moldau_find CURRENT WORDS...` sets the caller's `offers` and `files`. */
function sharedFunctions(table: readonly Place[], textOf: (offer: Place['offers'][number]) => string): string {
  const quote = (text: string): string => `'${text.replaceAll("'", "'\\''")}'`;
  const cases = table.map(
    ({ keys, offers, takesFiles }) =>
      `    ${keys.map(quote).join('|')}) offers+=(${offers.map(textOf).map(quote).join(' ')})${takesFiles ? '; files=1' : ''} ;;`,
  );
  return `_moldau_place() {
  case $1 in
${cases.join('\n')}
    *) return 1 ;;
  esac
}
_moldau_find() {
  local current=$1 place=moldau option= word
  shift
  for word in "$@"; do
    word=\${word%=}
    if [[ -n $option ]]; then option=
    elif [[ $word == - ]]; then continue
    elif [[ $word != -* ]]; then _moldau_place "$place $word" && place="$place $word"
    elif _moldau_place "$place $word"; then option="$place $word"
    elif _moldau_place "moldau $word"; then option="moldau $word"
    fi
  done
  offers=() files=
  if [[ -n $option ]]; then _moldau_place "$option"
  elif [[ $current != -* ]]; then _moldau_place "$place"
  else _moldau_place 'moldau -'; [[ $place == moldau ]] || _moldau_place "$place -"
  fi
}`;
}

function fishScript(table: readonly Place[]): string {
  const quote = (text: string): string => `'${text.replaceAll(/['\\]/g, '\\$&')}'`;
  const cases = table.map(({ keys, offers, takesFiles }) => {
    const words = offers.flatMap(({ word, description }) => [word, description]).map(quote);
    const lines = [
      `    case ${keys.map(quote).join(' ')}`,
      ...(words.length > 0 ? [`printf '%s\\t%s\\n' ${words.join(' ')}`] : []),
      ...(takesFiles ? ['__fish_complete_path "$current"'] : []),
    ];
    return lines.join('; ');
  });
  return `function __moldau_place -a key current
  switch $key
${cases.join('\n')}
    case '*'; return 1
  end
  return 0
end
function __moldau_complete
  set -l place moldau
  set -l option
  set -l current (commandline -ct)
  set -l prefix (string match -r -- '^--[^=]+=' "$current")
  for word in (commandline -opc)[2..] (string trim -r -c = -- "$prefix" | string match -v '')
    if test -n "$option"; set option
    else if test "$word" = -; continue
    else if not string match -q -- '-*' $word; __moldau_place "$place $word" >/dev/null; and set place "$place $word"
    else if __moldau_place "$place $word" >/dev/null; set option "$place $word"
    else if __moldau_place "moldau $word" >/dev/null; set option "moldau $word"
    end
  end
  if test -n "$option"; printf '%s\\n' "$prefix"(__moldau_place $option (string replace -r -- '^--[^=]+=' '' "$current"))
  else if not string match -q -- '-*' "$current"; __moldau_place $place "$current"
  else; __moldau_place 'moldau -'; __moldau_place "$place -"
  end
end
complete -c moldau -f -a '(__moldau_complete)'
`;
}
