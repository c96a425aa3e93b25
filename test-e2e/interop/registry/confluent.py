"""Answers the requests of registry-clients.process.test.ts with confluent-kafka."""
import json
import sys
import traceback

from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.error import SchemaRegistryError
from confluent_kafka.schema_registry.json_schema import JSONDeserializer, JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf import descriptor_pb2, json_format, message_factory


def connect():
    return SchemaRegistryClient({"url": sys.argv[1]})


def order_class(request):
    files = json_format.ParseDict(request["descriptors"], descriptor_pb2.FileDescriptorSet())
    return message_factory.GetMessages(list(files.file))["shop.Order"]


def serializer_of(request, conf):
    """Returns a serializer that registers its schema itself, and the value in the form that it takes."""
    client, kind = connect(), request["type"]
    if kind == "PROTOBUF":
        order = order_class(request)
        return ProtobufSerializer(order, client, conf), json_format.ParseDict(request["value"], order())
    part, subject = request["part"], request["topic"] + "-part"
    client.register_schema(subject, Schema(part["schema"], kind))
    schema = Schema(request["schema"], kind, [SchemaReference(part["name"], subject, 1)])
    if kind == "AVRO":
        return AvroSerializer(client, schema, conf=conf), request["value"]
    return JSONSerializer(schema, client, conf=conf), request["value"]


def deserialize(request, data, context):
    if request["type"] == "PROTOBUF":
        return json_format.MessageToDict(ProtobufDeserializer(order_class(request), {}, connect())(data, context))
    if request["type"] == "AVRO":
        return AvroDeserializer(connect())(data, context)
    return JSONDeserializer(None, schema_registry_client=connect())(data, context)


def write(request):
    serializer, value = serializer_of(request, {})
    return serializer(value, SerializationContext(request["topic"], MessageField.VALUE)).hex()


def read(request):
    return deserialize(request, bytes.fromhex(request["hex"]), SerializationContext(request["topic"], MessageField.VALUE))


def guid(request):
    """Writes with the guid in a header, and reads that with a new client."""
    context = SerializationContext(request["topic"], MessageField.VALUE, {})
    serializer, value = serializer_of(request, {"schema.id.serializer": header_schema_id_serializer})
    data = serializer(value, context)
    header = dict(context.headers)["__value_schema_id"]
    return {"hex": data.hex(), "header": header.hex(), "value": deserialize(request, data, context)}


def manage(request):
    client, subject = connect(), request["subject"]
    first, incompatible = (Schema(text, "AVRO") for text in request["schemas"])
    schema_id = client.register_schema(subject, first)
    client.set_compatibility(subject, "FULL")
    try:
        rejection = client.register_schema(subject, incompatible)
    except SchemaRegistryError as error:
        rejection = error.error_code
    return {
        "isFound": connect().lookup_schema(subject, first).schema_id == schema_id,
        "level": client.get_compatibility(subject),
        "isCompatible": client.test_compatibility(subject, incompatible),
        "rejection": rejection,
        "isListed": subject in client.get_subjects(),
        "versions": client.get_versions(subject),
        "deleted": client.delete_subject(subject),
    }


for line in sys.stdin:
    request = json.loads(line)
    try:
        answer = {"result": {"write": write, "read": read, "guid": guid, "manage": manage}[request["operation"]](request)}
    except Exception:
        answer = {"error": traceback.format_exc()}
    print(json.dumps(answer))
