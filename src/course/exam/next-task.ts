/** The index of the first open task after `shown`, or the number of tasks if none follows. */
export function nextOpenTask(
  tasks: readonly { readonly id: string }[],
  met: readonly string[],
  shown = -1,
): number {
  const next = tasks.findIndex(({ id }, index) => index > shown && !met.includes(id));
  return next < 0 ? tasks.length : next;
}
