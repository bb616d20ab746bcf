/** Reads a user's text file up to a size limit. */
import { decodeFile } from '../course/files/decode-file.ts';

/** Returns undefined as soon as the limit is exceeded, so that a huge file or an endless pipe is refused quickly. */
export async function readText(
  stream: AsyncIterable<Uint8Array>,
  maxBytes: number,
): Promise<string | undefined> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of stream) {
    size += chunk.length;
    if (size > maxBytes) return undefined;
    chunks.push(chunk);
  }
  return decodeFile(Buffer.concat(chunks));
}
