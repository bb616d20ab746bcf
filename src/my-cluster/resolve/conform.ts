/** The last guard before an inventory is simulated or shared: a value outside its schema is left out, and that is a flaw. */
import { type Flaw, type Inventory, inventorySchema } from '../inventory.ts';

type Path = readonly PropertyKey[];

function valueAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (value instanceof Object ? Reflect.get(value, key) : undefined), root);
}

/** Shortens a list that is too long. Otherwise removes the value, or the entry that cannot do without it. */
function remove(root: Inventory, path: Path, maximum: number | undefined): void {
  const [value, parent, key] = [valueAt(root, path), valueAt(root, path.slice(0, -1)), path.at(-1)];
  if (Array.isArray(value) && maximum !== undefined) value.length = maximum;
  else if (Array.isArray(parent)) parent.splice(Number(key), 1);
  else if (key === undefined) throw new TypeError('The inventory lacks a required field.');
  else if (value === undefined) remove(root, path.slice(0, -1), undefined);
  else if (parent instanceof Object) Reflect.deleteProperty(parent, key);
}

export function conforming(inventory: Inventory): Inventory {
  let flaw: Flaw | undefined;
  for (;;) {
    const { error } = inventorySchema.safeParse(inventory);
    if (!error) break;
    const removed = new Set<string>();
    // From the end, so that the places of the remaining issues stay valid; one issue for each entry and round.
    for (const issue of error.issues.toReversed()) {
      const entry = issue.path.slice(0, 2).join('.');
      if (removed.has(entry)) continue;
      removed.add(entry);
      flaw = { kind: 'unclear', text: issue.path.join('.').slice(0, 120) };
      const guest = issue.path[0] === 'guests' ? inventory.guests[Number(issue.path[1])] : undefined;
      if (guest) guest.isConfigRead = undefined;
      remove(inventory, issue.path, issue.code === 'too_big' ? Number(issue.maximum) : undefined);
    }
  }
  return flaw ? { ...inventory, flaws: [flaw, ...(inventory.flaws ?? []).slice(0, 199)] } : inventory;
}
