import { describe, it } from 'vitest';
import { openShell } from '../../../support/shell.ts';
import { REPLICATED_VM } from '../../damage/scripts.ts';

describe.each(['text', 'json', 'json-pretty', 'yaml'])('pvesh get as %s', (format) => {
  it('shows the settings of replication jobs', () => {
    openShell('pair').play(
      REPLICATED_VM,
      `PMX1# pvesh set /cluster/replication/100-0 --comment nightly
      PMX2# pvesh get /cluster/replication --output-format ${format}
      => nightly
      => PMX2
      PMX2# pvesh get /cluster/replication/100-0 --output-format ${format}
      => nightly
      => digest`,
    );
  });

  it('shows the comments of pools', () => {
    openShell('pair').play(
      `PMX1# pveum pool add shop --comment Webshop; pvesh get /pools --output-format ${format}\n=> Webshop`,
    );
  });
});
