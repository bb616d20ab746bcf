/** `-o property=value` of zfs. */
import type { Invocation } from '../openzfs/invocation.ts';

/** Property names and values as typed, in order. */
export type Assignments = Map<string, string>;

/** Adds `name=value`. Prints an error and returns false if it is malformed or a duplicate. */
export function addAssignment(call: Invocation, props: Assignments, word: string): boolean {
  const at = word.indexOf('=');
  const name = word.slice(0, at);
  if (at < 0) {
    call.err("missing '=' for property=value argument");
    return false;
  }
  if (props.has(name)) {
    call.err(`property '${name}' specified multiple times`);
    return false;
  }
  props.set(name, word.slice(at + 1));
  return true;
}

/** Returns the handler of `-o`, which ends the command if an assignment is refused. */
export const assignTo = (call: Invocation, props: Assignments) => (word: string) => {
  if (!addAssignment(call, props, word)) call.end(1);
};

/** Adds a `receive -x` property, whose value in the stream is ignored. */
export function addExclusion(
  call: Invocation,
  props: Map<string, string | undefined>,
  name: string,
): boolean {
  if (name.includes('=')) {
    call.err("property name cannot contain '='");
    return false;
  }
  if (props.has(name)) {
    call.err(`property '${name}' specified multiple times`);
    return false;
  }
  props.set(name, undefined);
  return true;
}
