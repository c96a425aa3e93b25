;; Decodes one independent block of LZ4 for lz4-block.ts. `npm run gen` assembles this file into gen/lz4-block.ts.
;; records/src/compression/lz4.ts shows the format, and has the decoder with which this one must agree.
(module
  (memory (export "memory") 33 33)

  ;; Decodes [$in, $inEnd) to the addresses from 0 on, and returns the number of bytes. Returns -1 if the block is
  ;; invalid, has more than $outEnd bytes, or ends with fewer than 5 literals.
  ;;
  ;; It copies in strides of 16 bytes, so it may read and write up to 32 bytes beyond both ends. It reads a length or a
  ;; distance before it checks the position, but uses it only afterwards.
  (func (export "decode") (param $in i32) (param $inEnd i32) (param $outEnd i32) (result i32)
    (local $out i32) (local $token i32) (local $count i32) (local $more i32) (local $distance i32) (local $end i32)
    (block $invalid
      (loop $sequence
        (local.set $token (i32.load8_u (local.get $in)))
        (local.set $in (i32.add (local.get $in) (i32.const 1)))

        ;; The literals.
        (local.set $count (i32.shr_u (local.get $token) (i32.const 4)))
        (if (i32.ne (local.get $count) (i32.const 15))
          (then (v128.store (local.get $out) (v128.load (local.get $in))))
          (else
            (loop $length
              (br_if $invalid (i32.ge_u (local.get $in) (local.get $inEnd)))
              (local.set $count (i32.add (local.get $count) (local.tee $more (i32.load8_u (local.get $in)))))
              (local.set $in (i32.add (local.get $in) (i32.const 1)))
              (br_if $length (i32.eq (local.get $more) (i32.const 255))))
            (br_if $invalid (i32.gt_u (i32.add (local.get $in) (local.get $count)) (local.get $inEnd)))
            (br_if $invalid (i32.gt_u (i32.add (local.get $out) (local.get $count)) (local.get $outEnd)))
            (local.set $more (i32.const 0))
            (loop $stride
              (v128.store
                (i32.add (local.get $out) (local.get $more))
                (v128.load (i32.add (local.get $in) (local.get $more))))
              (local.set $more (i32.add (local.get $more) (i32.const 16)))
              (br_if $stride (i32.lt_u (local.get $more) (local.get $count))))))
        (local.set $in (i32.add (local.get $in) (local.get $count)))
        (local.set $out (i32.add (local.get $out) (local.get $count)))

        ;; The end of the block. A match that was cut, or that ended the block, has led beyond it.
        (if (i32.ge_u (local.get $in) (local.get $inEnd))
          (then
            (br_if $invalid (i32.ne (local.get $in) (local.get $inEnd)))
            (br_if $invalid (i32.gt_u (local.get $out) (local.get $outEnd)))
            (br_if $invalid (i32.lt_u (local.get $count) (i32.const 5)))
            (return (local.get $out))))

        ;; The match. A distance of 0 wraps around in its check.
        (local.set $distance (i32.load16_u (local.get $in)))
        (local.set $in (i32.add (local.get $in) (i32.const 2)))
        (br_if $invalid (i32.ge_u (i32.sub (local.get $distance) (i32.const 1)) (local.get $out)))
        (local.set $count (i32.and (local.get $token) (i32.const 15)))
        (if (i32.eq (local.get $count) (i32.const 15))
          (then
            (loop $length
              (br_if $invalid (i32.ge_u (local.get $in) (local.get $inEnd)))
              (local.set $count (i32.add (local.get $count) (local.tee $more (i32.load8_u (local.get $in)))))
              (local.set $in (i32.add (local.get $in) (i32.const 1)))
              (br_if $length (i32.eq (local.get $more) (i32.const 255))))))
        (local.set $end (i32.add (i32.add (local.get $out) (local.get $count)) (i32.const 4)))
        (br_if $invalid (i32.gt_u (local.get $end) (local.get $outEnd)))
        (local.set $more (i32.sub (local.get $out) (local.get $distance)))
        (if (i32.ge_u (local.get $distance) (i32.const 16))
          (then
            (v128.store (local.get $out) (v128.load (local.get $more)))
            (v128.store offset=16 (local.get $out) (v128.load offset=16 (local.get $more)))
            (local.set $out (i32.add (local.get $out) (i32.const 32)))))
        ;; The rest of a long match, or a match that overlaps its source. Of a stride only $distance bytes are right
        ;; then. They repeat, so the distance may double.
        (if (i32.lt_u (local.get $out) (local.get $end))
          (then
            (loop $stride
              (v128.store (local.get $out) (v128.load (i32.sub (local.get $out) (local.get $distance))))
              (if (i32.ge_u (local.get $distance) (i32.const 16))
                (then (local.set $out (i32.add (local.get $out) (i32.const 16))))
                (else
                  (local.set $out (i32.add (local.get $out) (local.get $distance)))
                  (local.set $distance (i32.shl (local.get $distance) (i32.const 1)))))
              (br_if $stride (i32.lt_u (local.get $out) (local.get $end))))))
        (local.set $out (local.get $end))
        (br $sequence)))
    (i32.const -1)))
