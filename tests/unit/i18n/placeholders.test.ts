import { describe, expect, it } from 'vitest';
import { fillPlaceholders, fillShellText } from '#i18n/placeholders.ts';

describe.each([fillPlaceholders, fillShellText])('%o', (fill) => {
  it.each([
    ['{done} of {all}', '0 of {all}'],
    ["zfs list '{pool}' | awk '{print}'", "zfs list 'tank' | awk '{print}'"],
    ['{pool}/{a,b} {pool}', 'tank/{a,b} tank'],
    ['{constructor} {__proto__}', '{constructor} {__proto__}'],
    ['{typed}', '$& {pool}'],
  ])('turns %s into %s', (text, filled) => {
    expect(fill(text, { done: 0, pool: 'tank', typed: '$& {pool}' })).toBe(filled);
  });
});

it('treats a dollar sign as a currency in prose and as a variable in shell code', () => {
  expect(fillPlaceholders(`\${x}`, { x: 5 })).toBe('$5');
  expect(fillShellText(`\${x} {x}`, { x: 5 })).toBe(`\${x} 5`);
});
