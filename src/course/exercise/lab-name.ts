/** Converts a lab's id to the name used in URLs: `lab-02`, `l2-4`. */
export function labName(id: string): string {
  return id.toLowerCase().replace('.', '-');
}
