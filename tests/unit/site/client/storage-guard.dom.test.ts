import { expect, it } from 'vitest';
import { guardStorage } from '#site/client/storage-guard.ts';
import { stubProperty } from '../../support/dom.ts';

function refuse(): never {
  throw new DOMException('Refused');
}

it('drops the writes of Starlight to full storage, but lets those of the course fail', () => {
  stubProperty(Storage.prototype, 'setItem', refuse);
  guardStorage();
  const write = (key: string) => () => Storage.prototype.setItem.call(localStorage, key, 'dark');
  expect(write('starlight-theme')).not.toThrow();
  expect(write('quorate-terminal')).toThrow('Refused');
  expect(window.localStorage).toBeDefined();
});

it('makes storage that is denied look missing', () => {
  stubProperty(Storage.prototype, 'setItem', refuse);
  stubProperty(window, 'localStorage', { getItem: refuse });
  guardStorage();
  expect(window.localStorage).toBeUndefined();
});
