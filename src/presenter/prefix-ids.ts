/** Prefixes the ids and radio groups inside a copied element, and its drawings' references to them. */
export function prefixIds(copy: Element, prefix: string): void {
  for (const element of copy.querySelectorAll('*')) {
    for (const attribute of element.attributes) {
      if (attribute.name === 'id' || attribute.name === 'name') attribute.value = prefix + attribute.value;
      else if (attribute.value.includes('url(#'))
        attribute.value = attribute.value.replaceAll('url(#', `url(#${prefix}`);
    }
  }
}
