/** What to do about a damaged quorum directory. It may hold the last copy of the metadata, so it is never to be deleted. */
export const DAMAGE_ADVICE =
  'Rename the quorum directory, and keep it. If a majority of the controllers is intact, start the node: it joins as a new replica, then replace its voter. Otherwise run `moldau cluster quorum recover --config FILE`.';
