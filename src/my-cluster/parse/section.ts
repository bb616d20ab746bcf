/** One `type: id` section of a configuration file. */
import { parseBoolean, splitList } from '#simulator/settings/values.ts';

/** Property keys that are recognised even if their indentation was lost. */
export const KNOWN_KEY =
  /^(?:path|content|pool|nodes|shared|disable|sparse|mountpoint|blocksize|thinpool|vgname|base|server|export|share|options|portal|target|datastore|fingerprint|username|domain|namespace|encryption-key|maxfiles|prune-backups|is_mountpoint|mkdir|krbd|monhost|fs-name|preallocation|saferemove|comment|rate|schedule|source|remove_job|state|group|max_restart|max_relocate|failback|nofailback|restricted|resources|strict|affinity|enabled|all|exclude|vmid|node|storage|mode|compress|mailto|mailnotification|notes-template|notification-mode|repeat-missed|fleecing|bwlimit)$/;

export interface Section {
  readonly line: number;
  readonly type: string;
  readonly id: string;
  readonly values: ReadonlyMap<string, string>;
}

export function listOf(text: string | undefined): string[] | undefined {
  return text === undefined ? undefined : splitList(text);
}

/** Whether a boolean property is enabled. A key without a value counts as true. */
export function isSet({ values }: Pick<Section, 'values'>, key: string): boolean {
  return values.get(key) === '' || parseBoolean(values.get(key)) === true;
}
