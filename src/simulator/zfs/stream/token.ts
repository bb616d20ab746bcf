/** Encodes the tokens that resume an interrupted receive (`get_receive_resume_token()`). */
import { bytesToHex } from '@noble/hashes/utils.js';
import { type NamedValue, packValues, storeInZlib, wordSum } from './token-bytes.ts';

export interface ResumeToken {
  readonly fromGuid?: string;
  readonly object: number;
  /** Byte offset within the object. */
  readonly offset: number;
  /** Stream bytes received so far. */
  readonly bytes: number;
  readonly toGuid: string;
  readonly toName: string;
  /** Whether the stream was sent with `-L`. The next two flags stand for `-c` and `-w`. */
  readonly hasLargeBlocks?: boolean;
  readonly isCompressed?: boolean;
  readonly isRaw?: boolean;
}

/** The token's fields, with upstream's names and order. */
export function tokenValues(token: ResumeToken): readonly NamedValue[] {
  const flag = (name: string, isSet: boolean | undefined): NamedValue[] =>
    isSet === true ? [[name, true]] : [];
  const from: NamedValue[] = token.fromGuid === undefined ? [] : [['fromguid', BigInt(token.fromGuid)]];
  return [
    ...from,
    ['object', BigInt(token.object)],
    ['offset', BigInt(token.offset)],
    ['bytes', BigInt(token.bytes)],
    ['toguid', BigInt(token.toGuid)],
    ['toname', token.toName],
    ...flag('largeblockok', token.hasLargeBlocks),
    ...flag('compressok', token.isCompressed),
    ...flag('rawok', token.isRaw),
  ];
}

/** Encodes a token as `1-<checksum>-<length>-<bytes>`. */
export function tokenText(token: ResumeToken): string {
  const packed = packValues(tokenValues(token));
  const stored = storeInZlib(packed);
  return `1-${wordSum(stored).toString(16)}-${packed.length.toString(16)}-${bytesToHex(stored)}`;
}
