/** Ceph's placement and write path, or its behaviour when nodes and disks fail. */
import '../../../workbench/picture/picture.css';
import '../../../ui/controls/fields.css';
import { withErrorBoundary } from '../../../authoring.ts';
import './ceph-explorer.css';
import { FailureTest } from './FailureTest.tsx';
import type { Topic } from './settings.ts';
import './side.css';
import { WritePath } from './WritePath.tsx';

function CephExplorer({ preset: topic }: { readonly preset: Topic }) {
  return topic === 'write' ? <WritePath /> : <FailureTest />;
}

export default withErrorBoundary(CephExplorer);
