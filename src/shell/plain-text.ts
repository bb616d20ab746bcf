/** Expands compactly described bulk content to characters, for programs that need the actual text. */
import { byteLength, isBulk } from '#simulator/os/files/content.ts';
import { expandContent } from '#simulator/os/files/content-text.ts';
import { COST, chargeWork, checkTextLength, LimitExceeded } from './limits.ts';

export function charactersOf(content: string): string {
  if (!isBulk(content)) return content;
  checkTextLength(byteLength(content));
  chargeWork(byteLength(content) * 5 * COST.scannedCharacter);
  const text = expandContent(content);
  if (isBulk(text)) throw new LimitExceeded('too much binary data to read as text');
  return text;
}
