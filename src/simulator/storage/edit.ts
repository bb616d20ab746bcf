/** Formats `/etc/pve/storage.cfg` and defines its valid options (`PVE::SectionConfig`, the plugins of pve-storage). */
import { formatSections, type Section } from '../pmxcfs/section-config.ts';
import { isOn, splitList } from '../settings/values.ts';

function words(text: string): readonly string[] {
  return text.trim().split(/\s+/);
}

export interface TypeOptions {
  /** The option that is required at creation and cannot be changed later. */
  readonly required?: string;
  readonly optional: readonly string[];
}

/** Options of the types that are simulated (`options()` of each plugin). */
const OPTIONS: Readonly<Record<string, TypeOptions>> = {
  cephfs: {
    required: 'path',
    optional:
      words(`bwlimit content content-dirs create-base-path create-subdirs disable format fs-name fuse keyring
      max-protected-backups mkdir monhost nodes options prune-backups subdir username`),
  },
  dir: {
    required: 'path',
    optional: words(`bwlimit content content-dirs create-base-path create-subdirs disable format is_mountpoint
      max-protected-backups mkdir nodes preallocation prune-backups shared snapshot-as-volume-chain`),
  },
  nfs: {
    required: 'export',
    optional: words(`bwlimit content content-dirs create-base-path create-subdirs disable format
      max-protected-backups mkdir nodes options path preallocation prune-backups server snapshot-as-volume-chain`),
  },
  rbd: {
    optional: words('bwlimit content data-pool disable keyring krbd monhost namespace nodes pool username'),
  },
  zfspool: {
    required: 'pool',
    optional: words('blocksize bwlimit content disable mountpoint nodes sparse'),
  },
};
/** The content types that each storage type supports. */
const CONTENT: Readonly<Record<string, readonly string[]>> = {
  cephfs: ['vztmpl', 'iso', 'backup', 'snippets', 'import'],
  dir: ['images', 'rootdir', 'vztmpl', 'iso', 'backup', 'snippets', 'none', 'import'],
  nfs: ['images', 'rootdir', 'vztmpl', 'iso', 'backup', 'snippets', 'import'],
  rbd: ['images', 'rootdir'],
  zfspool: ['images', 'rootdir'],
};

export type StorageProperties = Readonly<Record<string, string>>;

/** Options of a type; undefined for one that is not simulated. */
export function storageOptions(type: string): TypeOptions | undefined {
  return OPTIONS[type];
}

/** The content types of a list that a storage of this type cannot hold. */
export function unsupportedContent(type: string, content: string | undefined): readonly string[] {
  return splitList(content).filter((word) => !CONTENT[type]?.includes(word));
}

/** Normalises a section: required options first, the rest alphabetically, and `disable` without a value. */
function writtenSection({ type, id, properties }: Section): Section {
  const { disable, ...all } = properties;
  const required = type === 'nfs' ? ['export', 'path', 'server'] : [OPTIONS[type]?.required];
  const names = Object.keys(all).sort((a, b) => {
    if (required.includes(a) !== required.includes(b)) return required.includes(a) ? -1 : 1;
    return a < b ? -1 : 1;
  });
  const lines = names.map((name) => [name, all[name] ?? '']);
  return {
    type,
    id,
    properties: { ...(isOn(disable) ? { disable: '' } : {}), ...Object.fromEntries(lines) },
  };
}

/** The text of `storage.cfg`. */
export function formatStorages(sections: readonly Section[]): string {
  return formatSections(sections.map(writtenSection));
}
