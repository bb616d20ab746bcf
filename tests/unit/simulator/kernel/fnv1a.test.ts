import { expect, it } from 'vitest';
import { stableId } from '#shell/programs/systemd/journal-select.ts';
import { textSeed } from '#simulator/kernel/random.ts';
import { guidOf } from '#simulator/os/stable-ids.ts';

it.each([
  ['', -2128831035, 'EF1BA973-467E-420D-A70E-0DB448901567', '350ca8af20ed70ba5dc82618cd1415b1'],
  ['PMX1', -337849295, '73A8AA5E-973C-4767-AA8C-530F709177E7', '747ad45b4560fb22392b4c84b56fcfa1'],
  ['Größe 🙂', 869545081, '280DE523-2A9C-4FF5-A5CD-A16B4943411E', '79a9a647d74ba47ccf856ad4a634d661'],
])('derives from "%s" the seed and ids that stored runs rely on', (text, ...values) => {
  expect([textSeed(text), guidOf(text), stableId(text)]).toEqual(values);
});
