// Calls the methods of Kafka's Admin as a user without rights, and prints how each one ends.
// Arguments: the bootstrap servers, and the user's client.properties. The topic "orders" exists.
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.*;
import org.apache.kafka.common.acl.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.*;
import org.apache.kafka.common.resource.*;
import org.apache.kafka.common.utils.Utils;

void main(String[] args) throws Exception {
  Properties properties = Utils.loadProps(args[1]);
  properties.put("bootstrap.servers", args[0]);
  properties.put("default.api.timeout.ms", "30000");
  var partition = new TopicPartition("orders", 0);
  var replica = new TopicPartitionReplica("orders", 0, 1);
  var topic = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
  var acl = new AclBinding(
      new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
      new AccessControlEntry("User:x", "*", AclOperation.READ, AclPermissionType.ALLOW));
  var quota = new ClientQuotaAlteration(
      new ClientQuotaEntity(Map.of("user", "x")), List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1000.0)));
  var change = new AlterConfigOp(new ConfigEntry("retention.ms", "1"), AlterConfigOp.OpType.SET);
  try (Admin admin = Admin.create(properties)) {
    Map<String, KafkaFuture<?>> calls = new LinkedHashMap<>();
    calls.put("alterPartitionReassignments",
        admin.alterPartitionReassignments(Map.of(partition, Optional.of(new NewPartitionReassignment(List.of(1))))).all());
    calls.put("listPartitionReassignments", admin.listPartitionReassignments().reassignments());
    calls.put("electLeaders", admin.electLeaders(ElectionType.PREFERRED, Set.of(partition)).all());
    calls.put("createTopics", admin.createTopics(List.of(new NewTopic("new", 1, (short) 1))).all());
    calls.put("deleteTopics", admin.deleteTopics(List.of("orders")).all());
    calls.put("describeTopics", admin.describeTopics(List.of("orders")).allTopicNames());
    calls.put("createPartitions", admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(9))).all());
    calls.put("deleteRecords", admin.deleteRecords(Map.of(partition, RecordsToDelete.beforeOffset(0))).all());
    calls.put("listOffsets", admin.listOffsets(Map.of(partition, OffsetSpec.latest())).all());
    calls.put("describeConfigs", admin.describeConfigs(List.of(topic)).all());
    calls.put("incrementalAlterConfigs", admin.incrementalAlterConfigs(Map.of(topic, List.of(change))).all());
    calls.put("listConfigResources", admin.listConfigResources().all());
    calls.put("describeAcls", admin.describeAcls(AclBindingFilter.ANY).values());
    calls.put("createAcls", admin.createAcls(List.of(acl)).all());
    calls.put("deleteAcls", admin.deleteAcls(List.of(AclBindingFilter.ANY)).all());
    calls.put("describeLogDirs", admin.describeLogDirs(List.of(1)).allDescriptions());
    calls.put("alterReplicaLogDirs", admin.alterReplicaLogDirs(Map.of(replica, "/disk")).all());
    calls.put("describeClientQuotas", admin.describeClientQuotas(ClientQuotaFilter.all()).entities());
    calls.put("alterClientQuotas", admin.alterClientQuotas(List.of(quota)).all());
    calls.put("describeUserScramCredentials", admin.describeUserScramCredentials().all());
    calls.put("alterUserScramCredentials",
        admin.alterUserScramCredentials(List.of(new UserScramCredentialDeletion("x", ScramMechanism.SCRAM_SHA_256))).all());
    calls.put("updateFeatures",
        admin.updateFeatures(Map.of("metadata.version", new FeatureUpdate((short) 1, FeatureUpdate.UpgradeType.UPGRADE)), new UpdateFeaturesOptions()).all());
    calls.put("describeMetadataQuorum", admin.describeMetadataQuorum().quorumInfo());
    calls.put("unregisterBroker", admin.unregisterBroker(7).all());
    calls.put("addRaftVoter",
        admin.addRaftVoter(19, Uuid.randomUuid(), Set.of(new RaftVoterEndpoint("CONTROLLER", "127.0.0.1", 1))).all());
    calls.put("removeRaftVoter", admin.removeRaftVoter(19, Uuid.randomUuid()).all());
    calls.put("describeProducers", admin.describeProducers(List.of(partition)).all());
    calls.put("describeTransactions", admin.describeTransactions(List.of("t")).all());
    calls.put("fenceProducers", admin.fenceProducers(List.of("t")).all());
    calls.put("abortTransaction", admin.abortTransaction(new AbortTransactionSpec(partition, 1, (short) 0, 0)).all());
    calls.put("describeConsumerGroups", admin.describeConsumerGroups(List.of("g")).all());
    calls.put("listConsumerGroupOffsets", admin.listConsumerGroupOffsets("g").all());
    calls.put("alterConsumerGroupOffsets", admin.alterConsumerGroupOffsets("g", Map.of(partition, new OffsetAndMetadata(0))).all());
    calls.put("deleteConsumerGroupOffsets", admin.deleteConsumerGroupOffsets("g", Set.of(partition)).all());
    calls.put("deleteConsumerGroups", admin.deleteConsumerGroups(List.of("g")).all());
    calls.put("describeShareGroups", admin.describeShareGroups(List.of("g")).all());
    calls.put("alterShareGroupOffsets", admin.alterShareGroupOffsets("g", Map.of(partition, 0L)).all());
    calls.put("deleteShareGroupOffsets", admin.deleteShareGroupOffsets("g", Set.of("orders")).all());
    calls.put("deleteShareGroups", admin.deleteShareGroups(List.of("g")).all());
    for (var call : calls.entrySet()) {
      try {
        call.getValue().get();
        IO.println(call.getKey() + " succeeds");
      } catch (ExecutionException failure) {
        IO.println(call.getKey() + " " + failure.getCause().getClass().getSimpleName());
      }
    }
  }
}
