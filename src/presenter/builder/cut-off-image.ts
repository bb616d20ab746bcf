/** Detects an image file whose end is missing. Browsers decode such a file without an error, and draw what there is. */

const JPEG_SCAN = 0xda;

/** Skips the segments before the image data, because an embedded thumbnail has an end marker of its own. */
function hasJpegEnd(bytes: string): boolean {
  let at = 2;
  while (bytes[at] === '\xff' && bytes.charCodeAt(at + 1) !== JPEG_SCAN)
    at += bytes[at + 1] === '\xff' ? 1 : 2 + bytes.charCodeAt(at + 2) * 256 + bytes.charCodeAt(at + 3);
  return at < bytes.length && bytes.includes('\xff\xd9', at);
}

/** `bytes` has one character per byte, as `atob` returns it. The format is told by the content, as in a browser. */
export function isCutOff(bytes: string): boolean {
  if (bytes.startsWith('\x89PNG')) return !bytes.includes('IEND\xae\x42\x60\x82');
  if (bytes.startsWith('\xff\xd8')) return !hasJpegEnd(bytes);
  const webpLength = [7, 6, 5, 4].reduce((length, at) => length * 256 + bytes.charCodeAt(at), 0);
  return bytes.startsWith('RIFF') && bytes.length < 8 + webpLength;
}
