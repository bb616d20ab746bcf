/** Writes the output of `zpool status`, `zpool list` and `zfs list` for a pool named `vm`. */

/** Each row is indented by its leading spaces, and may be followed by a note: `['mirror-0', '  sda|block size: …']`. */
export function statusText(rows: readonly string[], messages = ''): string {
  const table = rows
    .map((row) => row.split('|'))
    .map(([name, note = '']) => `\t  ${name}  ONLINE  0  0  0  ${note}\n`);
  return `  pool: vm\n state: ONLINE\n${messages}config:\n\n\tNAME  STATE  READ WRITE CKSUM\n\tvm  ONLINE  0  0  0\n${table.join('')}\nerrors: No known data errors\n`;
}

/** Each row is its name, and then SIZE, ALLOC, FREE and EXPANDSZ as far as it has them. The first is the pool's. */
export function listText(rows: readonly string[]): string {
  const table = rows.map((row, at) => {
    const [, name, cells] = /^( *\S+) (.*)/.exec(row);
    const [size, allocated = '-', free = '-', expand = '-'] = cells.split(' ');
    const rest = at === 0 ? '1%  -  1.00x  ONLINE  -' : '-  -  -  ONLINE';
    return `${at === 0 ? '' : '  '}${name}  ${size}  ${allocated}  ${free}  -  ${expand}  ${rest}\n`;
  });
  return `NAME  SIZE  ALLOC  FREE  CKPOINT  EXPANDSZ  FRAG  CAP  DEDUP  HEALTH  ALTROOT\n${table.join('')}`;
}

export const datasetText = (used: string, available: string): string =>
  `NAME  USED  AVAIL  REFER  MOUNTPOINT\nvm  ${used}  ${available}  96K  /vm\nvm/vm-100-disk-0  33G  9T  4G  -\n`;

export const MIRROR = ['mirror-0', '  sda', '  sdb'];
export const TWO_MIRRORS = [...MIRROR, 'mirror-1', '  sdc', '  sdd'];

/** Two mirrors of 2 TB, of which 30 % is allocated. */
export const TWO_MIRRORS_LIST = listText([
  'vm 3.62T 1.09T 2.54T',
  ...['mirror-0 1.81T 557G 1.27T', '  sda 1.82T', '  sdb 1.82T'],
  ...['mirror-1 1.81T 557G 1.27T', '  sdc 1.82T', '  sdd 1.82T'],
]);
