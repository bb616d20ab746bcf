import { expect, it } from 'vitest';
import { findApiWindow } from '#site/lms/scorm.ts';
import { withRelativeLinks } from '#tools/package/relative-links.ts';
import { scormOptions } from '#tools/package/scorm.ts';

it('finds the API above the opener, past a window of another origin', () => {
  const top = { API: {} };
  const foreign = {
    parent: top,
    get API() {
      throw new Error('SecurityError');
    },
  };
  expect(findApiWindow({ parent: { opener: foreign } })).toBe(top);
  expect(findApiWindow({})).toBeUndefined();
});

it('checks the packaging options', () => {
  expect(() => scormOptions({})).toThrow('--id is required');
  expect(scormOptions({ id: 'quorate' })).toEqual({ id: 'quorate', completion: 'exam' });
  expect(scormOptions({ id: 'ops-2027', completion: 'reading' })).toEqual({
    id: 'ops-2027',
    completion: 'reading',
  });
  expect(() => scormOptions({ completion: 'read' })).toThrow(
    "--completion must be one of exam, reading, short-course, not 'read'.",
  );
  for (const id of ['', '1a', 'a b', 'a/', 'a"']) expect(() => scormOptions({ id })).toThrow('--id must be');
});

it('turns addresses into relative links to files', () => {
  const html =
    '<a href="/quorate-base-placeholder/en/zfs/#x"><a href="/quorate-base-placeholder/"><img src="/quorate-base-placeholder/a.png">';
  expect(withRelativeLinks(html, 'en/labs/index.html')).toBe(
    '<a href="../../en/zfs/index.html#x"><a href="../../index.html"><img src="../../a.png">',
  );
  expect(withRelativeLinks(html, 'index.html')).toContain('src="./a.png"');
});
