import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { contentOfBytes, randomContent } from '../../../../../src/simulator/os/files/content.ts';
import { contentMd5, md5 } from '../../../../../src/simulator/os/hashes/md5.ts';
import { contentSha1 } from '../../../../../src/simulator/os/hashes/sha1.ts';

describe('SHA-1', () => {
  it('matches node:crypto for any bytes', () => {
    expect(contentSha1('abc')).toBe('a9993e364706816aba3e25717850c26c9cd0d89d');
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        expect(contentSha1(contentOfBytes(bytes))).toBe(createHash('sha1').update(bytes).digest('hex'));
      }),
    );
  });
});

describe('MD5', () => {
  it("matches the RFC's test vectors and node:crypto", () => {
    expect(contentMd5('')).toBe('d41d8cd98f00b204e9800998ecf8427e');
    expect(contentMd5('abc')).toBe('900150983cd24fb0d6963f7d28e17f72');
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        expect(md5(bytes)).toBe(createHash('md5').update(bytes).digest('hex'));
      }),
    );
  });

  it('of large content is equal for equal content and differs otherwise', () => {
    const big = (seed: number) => contentMd5(randomContent(seed, 0, 2 ** 30));
    expect(big(1)).toBe(big(1));
    expect(big(1)).not.toBe(big(2));
  });
});
