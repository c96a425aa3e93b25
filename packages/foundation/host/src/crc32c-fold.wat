;; The loop of folded-checksum.ts, which explains it. `npm run gen` assembles this file into gen/crc32c-fold.ts.
(module
  (memory (export "memory") 1 1)

  ;; XORs five earlier words of 16 bytes into each word of [$at, $end), which must not be empty. For the first word they
  ;; lie 0, 14, 39, 54 and 144 words after $earlier.
  (func (export "fold") (param $at i32) (param $end i32) (param $earlier i32)
    (loop $word
      (v128.store (local.get $at)
        (v128.xor
          (v128.xor
            (v128.xor (v128.load (local.get $at)) (v128.load (local.get $earlier)))
            (v128.xor (v128.load offset=224 (local.get $earlier)) (v128.load offset=624 (local.get $earlier))))
          (v128.xor (v128.load offset=864 (local.get $earlier)) (v128.load offset=2304 (local.get $earlier)))))
      (local.set $earlier (i32.add (local.get $earlier) (i32.const 16)))
      (br_if $word (i32.lt_u (local.tee $at (i32.add (local.get $at) (i32.const 16))) (local.get $end))))))
