/** Parses the tokens with which an interrupted `zfs send` is resumed. */
import type { ResumeToken } from './token.ts';
import { readFromZlib, unpackValues, wordSum } from './token-bytes.ts';

export type TokenProblem = 'format' | 'version' | 'checksum' | 'content';

/** Decodes a token or reports why it is invalid (`zfs_send_resume_token_to_nvlist()`). */
export function readToken(
  text: string,
):
  | { readonly ok: true; readonly token: ResumeToken }
  | { readonly ok: false; readonly problem: TokenProblem } {
  const match = /^(\d+)-([0-9a-f]+)-([0-9a-f]+)-((?:[0-9a-f]{2})+)$/.exec(text);
  if (!match) return { ok: false, problem: 'format' };
  const [, version, sum = '', length = '', hex = ''] = match;
  if (version !== '1') return { ok: false, problem: 'version' };
  const stored = Uint8Array.from(hex.match(/../g) ?? [], (pair) => Number.parseInt(pair, 16));
  if (wordSum(stored).toString(16) !== sum) return { ok: false, problem: 'checksum' };
  const packed = readFromZlib(stored);
  if (packed?.length !== Number.parseInt(length, 16)) return { ok: false, problem: 'content' };
  const values = unpackValues(packed);
  const [object, offset, bytes, toGuid, toName] = ['object', 'offset', 'bytes', 'toguid', 'toname'].map(
    (name) => values?.get(name),
  );
  const areNumbers = typeof object === 'bigint' && typeof offset === 'bigint' && typeof bytes === 'bigint';
  if (!areNumbers || typeof toGuid !== 'bigint' || typeof toName !== 'string') {
    return { ok: false, problem: 'content' };
  }
  const fromGuid = values?.get('fromguid');
  const token = {
    ...(typeof fromGuid === 'bigint' ? { fromGuid: String(fromGuid) } : {}),
    object: Number(object),
    offset: Number(offset),
    bytes: Number(bytes),
    toGuid: String(toGuid),
    toName,
    hasLargeBlocks: values?.get('largeblockok') === true,
    isCompressed: values?.get('compressok') === true,
    isRaw: values?.get('rawok') === true,
  };
  return { ok: true, token };
}
