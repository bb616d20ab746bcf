/** The progress meter of `scp` (progressmeter.c of OpenSSH). */

/** Width of the columns after the file name: percentage, size, rate and time. */
const FIGURES_WIDTH = 35;
const UNITS = ' KMGT';

function size(bytes: number): string {
  let value = bytes;
  let unit = 0;
  for (; value >= 10_000 && unit < UNITS.length - 1; unit++) value = Math.floor((value + 512) / 1024);
  return `${String(value).padStart(4)}${UNITS[unit] ?? ''}${unit > 0 ? 'B' : ' '}`;
}

function rate(bytesPerSecond: number): string {
  let value = bytesPerSecond * 100;
  let unit = 0;
  for (; value >= 100_000 && unit < UNITS.length - 1; unit++) value = Math.floor((value + 512) / 1024);
  if (unit === 0) {
    unit = 1;
    value = Math.floor((value + 512) / 1024);
  }
  const [whole, tenth] = [Math.floor((value + 5) / 100), Math.floor((value + 5) / 10) % 10];
  return `${String(whole).padStart(3)}.${tenth}${UNITS[unit] ?? ''}B/s`;
}

function duration(seconds: number): string {
  const [hours, minutes] = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60];
  const rest = `${String(minutes).padStart(2, '0')}:${String(seconds % 60).padStart(2, '0')}`;
  return hours > 0 ? `${hours}:${rest}` : `  ${rest}`;
}

/** Progress of a file transfer. Sizes are in bytes; `lastsMs` is the elapsed time. */
export interface ScpProgress {
  readonly name: string;
  readonly bytes: number;
  readonly sentBytes: number;
  readonly lastsMs: number;
}

/** Formats the progress line, which overwrites the previous one. */
export function meterLine({ name, bytes, sentBytes, lastsMs }: ScpProgress, columns: number): string {
  const nameWidth = Math.max(0, columns - FIGURES_WIDTH - 1);
  const isDone = sentBytes >= bytes;
  const percent = isDone ? 100 : Math.floor((sentBytes / bytes) * 100);
  const perSecond = lastsMs === 0 ? sentBytes : Math.floor((sentBytes * 1000) / lastsMs);
  const seconds = isDone
    ? Math.floor(lastsMs / 1000)
    : Math.floor((bytes - sentBytes) / Math.max(1, perSecond));
  const figures = `${String(percent).padStart(3)}% ${size(sentBytes)} ${rate(perSecond)} ${duration(seconds)}`;
  return `\r${name.slice(0, nameWidth).padEnd(nameWidth)} ${figures}${isDone ? '    ' : ' ETA'} `;
}
