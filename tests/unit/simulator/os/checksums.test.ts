import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { contentMd5, contentSha1, contentSha256 } from '#simulator/os/checksums.ts';
import { contentOfBytes, joinContent, randomContent, sliceContent } from '#simulator/os/files/content.ts';

describe.each([
  ['md5', contentMd5],
  ['sha1', contentSha1],
  ['sha256', contentSha256],
])('%s', (name, checksum) => {
  it('matches node:crypto for any bytes', async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 300 }), (bytes) => {
        expect(checksum(contentOfBytes(bytes))).toBe(createHash(name).update(bytes).digest('hex'));
      }),
    );
  });

  it('of large content is equal for equal content and differs otherwise', () => {
    const big = randomContent(5, 0, 1e9);
    expect(checksum(big)).toBe(checksum(joinContent(sliceContent(big, 0, 77), sliceContent(big, 77))));
    expect(checksum(big)).not.toBe(checksum(randomContent(6, 0, 1e9)));
    expect(checksum(big)).not.toBe(checksum(randomContent(5, 0, 1e9 + 1)));
  });
});
