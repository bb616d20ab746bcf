/** A lab's name in addresses and links: `lab-02`, `l2-4`. */
export function labName(id: string): string {
  return id.toLowerCase().replace('.', '-');
}
