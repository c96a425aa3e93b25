// The headers of jobs, which brokers read from level 17 of `metadata.version` on. Their values are UTF-8.

/** The id of a job. A topic with declared queues drops a second job with the same id and {@link JOB_GROUP}. */
export const JOB_ID = '__job.id';
/** The only share group that gets the record. Without this header all groups get it. */
export const JOB_GROUP = '__job.group';
