/** Lists where each of a run's Pods went. Each row is a radio button that picks the Pod to draw. */
import type { VNode } from 'preact';
import type { PodChoice } from '../../../explain/change/run-feedback.ts';

export const PodTable = ({ pods, followed, pick }: PodChoice): VNode => (
  <fieldset class="pod-table" aria-label="Pod to draw">
    <table>
      <thead>
        <tr>
          <th scope="col">Pod</th>
          <th scope="col">Node</th>
          <th scope="col">Reason</th>
        </tr>
      </thead>
      <tbody>
        {pods.map(({ key, name, node, reason, state }) => (
          <tr key={key} data-state={state} onClick={() => pick(key)}>
            <th scope="row">
              <label translate={false}>
                <input type="radio" name="pod" checked={key === followed} aria-describedby={`fate-${key}`} />
                {name}
              </label>
            </th>
            <td translate={false}>{node ?? 'none'}</td>
            <td id={`fate-${key}`}>{reason}</td>
          </tr>
        ))}
      </tbody>
    </table>
  </fieldset>
);
