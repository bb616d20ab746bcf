/** Helpers for hierarchical dataset names. */

/** The parent dataset's name, such as `tank/a` for `tank/a/b`; undefined for the pool's root. */
export function parentName(name: string): string | undefined {
  const at = name.lastIndexOf('/');
  return at < 0 ? undefined : name.slice(0, at);
}

/** Whether `name` is `ancestor` or one of its descendants. */
export function isAtOrBelow(name: string, ancestor: string): boolean {
  return name === ancestor || name.startsWith(`${ancestor}/`);
}

/** The dataset and its ancestors, ending with the pool's root. */
export function lineage(name: string): readonly string[] {
  const parent = parentName(name);
  return parent === undefined ? [name] : [name, ...lineage(parent)];
}
