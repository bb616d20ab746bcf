/** The container templates from download.proxmox.com whose operating system is simulated. */
export interface Template {
  readonly name: string;
  readonly bytes: number;
}

const SERVER = 'http://download.proxmox.com/images/system';

export const TEMPLATES: readonly Template[] = [
  { name: 'debian-12-standard_12.12-1_amd64.tar.zst', bytes: 126_704_811 },
  { name: 'debian-13-standard_13.1-2_amd64.tar.zst', bytes: 129_710_398 },
];

export function urlOf({ name }: Template): string {
  return `${SERVER}/${name}`;
}

/**
 * Matches the names of the distributions and appliances in the real template index. Their versions change too often
 * to list them.
 */
const REAL_TEMPLATE =
  /^(?:almalinux|alpine|archlinux|centos|debian|devuan|fedora|gentoo|openeuler|opensuse|proxmox-mail-?gateway|rockylinux|ubuntu)-.+_.+\.tar\.(?:gz|xz|zst)$/;

/** Whether the name looks like a real Proxmox template that is not simulated. */
export function isUnsimulatedTemplate(name: string): boolean {
  return REAL_TEMPLATE.test(name) && !TEMPLATES.some((template) => template.name === name);
}
