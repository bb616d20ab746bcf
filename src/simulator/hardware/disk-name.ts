/** Linux's names of SCSI and SATA disks. */

const LETTERS = 26;

/** The name of the disk with this zero-based index: sda … sdz, sdaa and so on. */
export function diskName(index: number): string {
  let name = '';
  for (let rest = index; rest >= 0; rest = Math.floor(rest / LETTERS) - 1) {
    name = String.fromCharCode(97 + (rest % LETTERS)) + name;
  }
  return `sd${name}`;
}
