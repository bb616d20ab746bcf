/** @deprecated Use `src/widgets/workbench/picture/ClusterPicture.tsx`. */
export { ClusterPicture } from '../workbench/picture/ClusterPicture.tsx';
