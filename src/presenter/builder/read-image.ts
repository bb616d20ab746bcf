/** Turns a chosen file into a data URL. It is only ever shown in an <img>, where an SVG can neither run nor load anything. */
import type { Lang } from '#i18n/language.ts';
import { readText } from '#widgets/ui/files/read-text.ts';
import { fileTexts } from '#widgets/ui/files/texts.ts';
import { IMAGE_TYPES, LIMITS } from '../custom/deck.ts';
import { deckTexts } from '../custom/texts.ts';

const SOURCE_BYTES_MAX = 30_000_000;
/** The longer side in pixels, tried in this order until the image is small enough. */
const SIDES = [1920, 1600, 1280, 960, 640, 400];
const QUALITY = 0.82;

type ImageProblem = 'type' | 'damaged' | 'not-text' | 'too-large';

function toDataUrl(blob: Blob): Promise<string> {
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(String(reader.result));
    reader.onerror = () => reject(reader.error);
    reader.readAsDataURL(blob);
  });
}

/**
 * Yields the image as data URLs with the longer side limited to `side` pixels: first WebP, then JPEG. Safari cannot
 * write WebP and produces a PNG instead.
 */
function* encodings(image: HTMLImageElement, side: number): Generator<string> {
  const scale = Math.min(1, side / Math.max(image.naturalWidth, image.naturalHeight));
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, Math.round(image.naturalWidth * scale));
  canvas.height = Math.max(1, Math.round(image.naturalHeight * scale));
  const context = canvas.getContext('2d');
  if (!context) return;
  context.imageSmoothingQuality = 'high';
  context.drawImage(image, 0, 0, canvas.width, canvas.height);
  yield canvas.toDataURL('image/webp', QUALITY);
  // JPEG would turn transparent parts black.
  context.globalCompositeOperation = 'destination-over';
  context.fillStyle = '#fff';
  context.fillRect(0, 0, canvas.width, canvas.height);
  yield canvas.toDataURL('image/jpeg', QUALITY);
}

const JPEG_SCAN = 0xda;

/** Skips the segments before the image data, because an embedded thumbnail has an end marker of its own. */
function hasJpegEnd(bytes: string): boolean {
  let at = 2;
  while (bytes[at] === '\xff' && bytes.charCodeAt(at + 1) !== JPEG_SCAN)
    at += bytes[at + 1] === '\xff' ? 1 : 2 + bytes.charCodeAt(at + 2) * 256 + bytes.charCodeAt(at + 3);
  return at < bytes.length && bytes.includes('\xff\xd9', at);
}

/**
 * Detects an image file whose end is missing. Browsers decode such a file without an error, and draw what there is.
 * `bytes` has one character per byte, as `atob` returns it. The format is told by the content, as in a browser.
 */
export function isCutOff(bytes: string): boolean {
  if (bytes.startsWith('\x89PNG')) return !bytes.includes('IEND\xae\x42\x60\x82');
  if (bytes.startsWith('\xff\xd8')) return !hasJpegEnd(bytes);
  const webpLength = [7, 6, 5, 4].reduce((length, at) => length * 256 + bytes.charCodeAt(at), 0);
  return bytes.startsWith('RIFF') && bytes.length < 8 + webpLength;
}

export async function readImage(
  file: File,
  bytesMax: number,
): Promise<{ readonly data: string; readonly isScaled: boolean } | { readonly problem: ImageProblem }> {
  if (!IMAGE_TYPES.includes(file.type)) return { problem: 'type' };
  const isSvg = file.type === 'image/svg+xml';
  if (file.size > (isSvg ? bytesMax : SOURCE_BYTES_MAX)) return { problem: 'too-large' };
  const image = new Image();
  try {
    image.src = await toDataUrl(file);
    await image.decode();
  } catch {
    return { problem: isSvg && 'problem' in (await readText(file, bytesMax)) ? 'not-text' : 'damaged' };
  }
  if (isCutOff(atob(image.src.slice(image.src.indexOf(',') + 1)))) return { problem: 'damaged' };
  if (file.size <= bytesMax) return { data: image.src, isScaled: false };
  for (const side of SIDES)
    for (const data of encodings(image, side))
      if (data.length * 0.75 <= bytesMax) return { data, isScaled: true };
  return { problem: 'too-large' };
}

export function imageProblemText(lang: Lang, problem: ImageProblem, bytesMax: number): string {
  if (problem === 'not-text') return fileTexts(lang)(problem);
  return deckTexts(lang)(`image.${problem}`, {
    kilobytes: bytesMax / 1000,
    megabytes: SOURCE_BYTES_MAX / 1e6,
  });
}

/** Returns the logo as a data URL, or a sentence that says why it cannot be used. */
export async function readLogo(
  file: File,
  lang: Lang,
): Promise<{ readonly data: string } | { readonly problem: string }> {
  const read = await readImage(file, LIMITS.logoBytes);
  return 'problem' in read ? { problem: imageProblemText(lang, read.problem, LIMITS.logoBytes) } : read;
}
