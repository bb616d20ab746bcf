/**
 * Makes an inventory conform to its schema before it is simulated or shared. Invalid values are dropped and reported
 * as an input issue.
 */
import { type InputIssue, type Inventory, inventorySchema } from '../inventory.ts';

type Path = readonly PropertyKey[];

function valueAt(root: unknown, path: Path): unknown {
  return path.reduce((value, key) => (value instanceof Object ? Reflect.get(value, key) : undefined), root);
}

/** Truncates a list that is too long. Otherwise removes the value, or the enclosing entry if the value is required. */
function remove(root: Inventory, path: Path, maximum: number | undefined): void {
  const [value, parent, key] = [valueAt(root, path), valueAt(root, path.slice(0, -1)), path.at(-1)];
  if (Array.isArray(value) && maximum !== undefined) value.length = maximum;
  else if (Array.isArray(parent)) parent.splice(Number(key), 1);
  else if (key === undefined) throw new TypeError('The inventory lacks a required field.');
  else if (value === undefined) remove(root, path.slice(0, -1), undefined);
  else if (parent instanceof Object) Reflect.deleteProperty(parent, key);
}

export function conformToSchema(inventory: Inventory): Inventory {
  let flaw: InputIssue | undefined;
  for (;;) {
    const { error } = inventorySchema.safeParse(inventory);
    if (!error) break;
    const removed = new Set<string>();
    // Work backwards so that the remaining issues' indexes stay valid, and fix one issue per entry and round.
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
