import { expect, it } from 'vitest';
import { withRightImports } from '#tools/check/imports.ts';

const statements = (path: string) =>
  `import { a } from '${path}';\nexport * from '${path}';\nimport '${path}';\nawait import('${path}');\n`;

it.each([
  ['src/widgets/a.ts', '../i18n/language.ts', '#i18n/language.ts'],
  ['src/widgets/a.ts', '../../content/i18n/site.de.json', '#content/i18n/site.de.json'],
  ['tests/unit/a.ts', '../../src/site/lang.ts', '#site/lang.ts'],
  ['tests/unit/a.ts', '../../tools/check/files.ts', '#tools/check/files.ts'],
  ['src/site/page/a.ts', '#site/lang.ts', '../lang.ts'],
  ['src/site/a.ts', '#site/lang.ts', './lang.ts'],
  ['src/site/a.ts', '../site/lang.ts', './lang.ts'],
  // This folder of the site has the name of a layer.
  ['src/site/page/a.ts', '../course/parts.ts', '../course/parts.ts'],
  ['tests/unit/a.ts', '../../src/authoring.ts', '../../src/authoring.ts'],
  ['src/widgets/a.ts', '../course/missing.ts', '../course/missing.ts'],
])('in %s, %s is spelt %s', (file, typed, right) => {
  expect(withRightImports(statements(typed), file)).toBe(statements(right));
});
