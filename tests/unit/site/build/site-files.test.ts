import { expect, it } from 'vitest';
import { filesOfLanguage } from '#site/build/site-files.ts';

it('omits the demo’s prepared steps, and their URL, from a copy of the course', () => {
  const folder = 'demo-steps/0123456789abcdef';
  const site = new Map([
    [`en/${folder}/type-0.bin`, Buffer.from('step')],
    ['en/demo/index.html', Buffer.from(`stepFolder: "${folder}"`)],
  ]);
  const copy = [...filesOfLanguage(site, 'en')].map(([path, content]) => [path, String(content)]);
  expect(copy).toEqual([['en/demo/index.html', 'stepFolder: ""']]);
});

it('omits the code that writes PowerPoint files from a copy of the course', () => {
  const paths = ['_astro/powerpoint.Dsm2fjRz.en.js', '_astro/Preparation.Dsm2fjRz.en.js'];
  const site = new Map(paths.map((path) => [path, Buffer.from('')]));
  expect([...filesOfLanguage(site, 'en').keys()]).toEqual(paths.slice(1));
});
