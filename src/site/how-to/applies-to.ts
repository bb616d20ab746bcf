export const stopAnchor = (condition: string): string =>
  `stop-${condition.replaceAll('!', 'not-').replace(/\s+/g, '-')}`;
