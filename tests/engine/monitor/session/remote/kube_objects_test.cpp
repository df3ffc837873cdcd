#include "engine/monitor/session/remote/kube/kube_objects.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace swimscope::session::remote {
namespace {

constexpr std::chrono::sys_days kPodStart = std::chrono::year(2026) / 12 / 29;
constexpr const char* kPodList = R"({"items": [
  {"metadata": {"name": "pending"}, "status": {"phase": "Pending", "podIP": "10.0.0.1"}},
  {"metadata": {"name": "deleted", "deletionTimestamp": "2026-12-29T00:00:00Z"},
   "status": {"phase": "Running", "podIP": "10.0.0.2"}},
  {"metadata": {"name": "loki-0"},
   "spec": {"securityContext": {"runAsUser": 10001},
     "volumes": [{"name": "data", "persistentVolumeClaim": {}}, {"name": "host", "hostPath": {}},
       {"name": "small", "emptyDir": {"sizeLimit": "1Mi"}}, {"name": "scratch", "emptyDir": {}},
       {"name": "memory", "emptyDir": {"medium": "Memory"}}],
     "containers": [{"name": "proxy", "ports": [{"name": "http", "containerPort": 80}]},
       {"name": "loki", "ports": [{"name": "http-memberlist", "containerPort": 7000}],
        "volumeMounts": [{"name": "data", "mountPath": "/d"}, {"name": "host", "mountPath": "/h"},
          {"name": "small", "mountPath": "/l"}, {"name": "scratch", "mountPath": "/s"},
          {"name": "memory", "mountPath": "/tmp"}]}]},
   "status": {"phase": "Running", "podIP": "fd00::3", "startTime": "2026-12-28T00:00:00Z",
     "containerStatuses": [{"name": "loki", "restartCount": 0,
       "state": {"running": {"startedAt": "2026-12-29T00:00:00Z"}}}]}}]})";

TEST(KubeObjects, ParsesTargets) {
    const auto target = parseKubeTarget("loki/svc/loki-memberlist:7947");
    ASSERT_TRUE(target);
    EXPECT_THAT(*target, testing::FieldsAre("loki", "service", "loki-memberlist", 7947));
    EXPECT_THAT(*parseKubeTarget("sts/a"), testing::FieldsAre("", "statefulset", "a", 0));
    for (const char* text :
         {"", "pod", "loki/a", "/pod/a", "pod/", "a/b/pod/c", "pod/a:", "pod/a:0", "pod/a:65536",
          "pod/a:1x", "pod/--all", "pod/$(id)", "secret/a"}) {
        EXPECT_FALSE(parseKubeTarget(text)) << text;
    }
}

TEST(KubeObjects, TranslatesSelectors) {
    const auto query = readPodQuery(*parseKubeTarget("sts/a"), R"({"spec": {"selector": {
        "matchLabels": {"k8s.io/app": "a"}, "matchExpressions": [
          {"key": "zone", "operator": "NotIn", "values": ["x", "y"]},
          {"key": "canary", "operator": "DoesNotExist"}]}}})");
    ASSERT_TRUE(query);
    EXPECT_EQ(query->selector, "--selector=k8s.io/app=a,zone notin (x,y),!canary");
    EXPECT_FALSE(readPodQuery(*parseKubeTarget("svc/a"), R"({"spec": {}})"))
        << "an empty selector would match every pod";
}

TEST(KubeObjects, MapsServicePortsToContainerPorts) {
    const auto findPort = [](const char* target, const std::string& port) {
        const auto query =
            readPodQuery(*parseKubeTarget(target),
                         R"({"spec": {"selector": {"a": "b"}, "ports": [)" + port + "]}}");
        return readPods(*query, kPodList, kPodStart)->at(0).pod.address.port;
    };
    EXPECT_EQ(findPort("svc/a", R"({"name": "tcp", "port": 1, "targetPort": 2})"), 7000);
    EXPECT_EQ(findPort("svc/a", R"({"name": "serflan-tcp", "port": 1, "targetPort": 2})"), 2);
    EXPECT_EQ(findPort("svc/a:1", R"({"port": 1, "targetPort": "http"})"), 80);
    EXPECT_EQ(findPort("svc/a:9", ""), 9);
}

TEST(KubeObjects, ReadsRunningPods) {
    const auto pods = readPods({}, kPodList, kPodStart + std::chrono::seconds(59));
    ASSERT_TRUE(pods);
    ASSERT_EQ(pods->size(), 1u);
    EXPECT_EQ(pods->at(0).pod.address.toString(), "[fd00::3]:7000");
    EXPECT_EQ(pods->at(0).container, "loki");
    EXPECT_EQ(pods->at(0).user, 10001);
    EXPECT_THAT(pods->at(0).folders, testing::ElementsAre("/s"));
    EXPECT_THAT(pods->at(0).forbiddenFolders, testing::ElementsAre("/d", "/h", "/l", "/tmp"));
    EXPECT_FALSE(pods->at(0).pod.isExpected);
    EXPECT_TRUE(readPods({}, kPodList, kPodStart + std::chrono::minutes(1))->at(0).pod.isExpected);
}

TEST(KubeObjects, RejectsMalformedOutput) {
    for (const char* json : {"", "<html>", "[]", R"({"spec": {"selector": {"a": 1}}})",
                             R"({"items": [{"metadata": {"name": "a"},
                                 "status": {"phase": "Running", "podIP": "10.0.0.1"}}]})"}) {
        EXPECT_FALSE(readPodQuery(*parseKubeTarget("svc/a"), json)) << json;
        EXPECT_FALSE(readPods({}, json, kPodStart)) << json;
    }
}

}  // namespace
}  // namespace swimscope::session::remote
