/** The checksums of file content, as `md5sum`, `sha1sum` and `sha256sum` print them. */
import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { byteLength } from './files/content.ts';
import { bytesOf } from './files/content-bytes.ts';
import { contentFrom, piecesOf } from './files/content-pieces.ts';
import { utf8Bytes } from './files/utf8.ts';

/** The maximum content length, in bytes, for which the actual bytes are hashed. */
const REAL_MAX = 2 ** 20;

/**
 * The bytes to hash. Up to 1 MiB these are the actual bytes; beyond that, the content's canonical encoding. Checksums
 * of large files therefore still match exactly when their content does, but differ from those on a real machine.
 */
function bytesToHash(content: string): Uint8Array {
  return byteLength(content) <= REAL_MAX ? bytesOf(content) : utf8Bytes(contentFrom(piecesOf(content)));
}

export const contentMd5 = (content: string): string => bytesToHex(md5(bytesToHash(content)));

export const contentSha1 = (content: string): string => bytesToHex(sha1(bytesToHash(content)));

export const contentSha256 = (content: string): string => bytesToHex(sha256(bytesToHash(content)));
