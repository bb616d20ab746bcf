/** @deprecated Use `src/widgets/workbench/picture/PoolPicture.tsx`. */
export { PoolPicture } from '../workbench/picture/PoolPicture.tsx';
