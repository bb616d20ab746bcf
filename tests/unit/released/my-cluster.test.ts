import { test } from 'vitest';
import { assess } from '#my-cluster/sentences/report-text.ts';
import { myClusterTexts } from '#my-cluster/sentences/texts.ts';
import { decodeCluster } from '#widgets/activities/my-cluster/share-link.ts';
import { fieldsOf } from '../../released/samples.ts';
import { OPENED } from './opened.ts';
import { expectTexts } from './support.ts';

test.each(OPENED.clusters)('$name keeps its names and findings', (sample) => {
  const cluster = decodeCluster(fieldsOf(sample));
  expectTexts(JSON.stringify([cluster.inventory, assess(myClusterTexts('en'), cluster)]), sample);
});
