/** The experiments' picture, with a row of places for each node. It loads later, because a chapter opens with the map. */

import type { VNode } from 'preact';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { clusterAt } from '../../../explain/chapters/cluster-at.ts';
import { readPlaces } from '../../../explain/chapters/places.ts';
import { PlacesWorld } from '../../pictures/world/chapter/places-world.tsx';

interface Props {
  readonly log: ChapterLog;
  readonly moment: number | undefined;
  readonly width: number;
  readonly height: number;
}

export const ExperimentPicture = ({ log, moment, ...size }: Props): VNode => (
  <PlacesWorld places={readPlaces(clusterAt(log, moment))} {...size} />
);
