function encodingOf([first, second]: Uint8Array): string {
  if ((first === 0xff && second === 0xfe) || second === 0) return 'utf-16le';
  return (first === 0xfe && second === 0xff) || first === 0 ? 'utf-16be' : 'utf-8';
}

/** The text of a script or an exercise file in UTF-8 or, as Windows tools save it, UTF-16. Other encodings are not guessed. */
export function decodeScript(bytes: Uint8Array): string {
  const encoding = encodingOf(bytes);
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(bytes);
  } catch (cause) {
    throw new RangeError(`The file is not valid ${encoding.toUpperCase()}. Save it as UTF-8.`, { cause });
  }
}
